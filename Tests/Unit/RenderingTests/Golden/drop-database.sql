DROP DATABASE IF EXISTS "shop" WITH (FORCE);
DROP ROLE IF EXISTS "reads:shop", "writes:shop";
DELETE FROM matriarch.declared WHERE kind IN ('database', 'database-settings', 'database-keys', 'database-login') AND name = 'shop';
