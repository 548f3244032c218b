-- Runs in every new copy of production's data, before anybody can log in. Adapt it to your schema.
UPDATE customers SET email = 'customer' || id || '@example.com', name = 'Customer ' || id, phone = NULL;
