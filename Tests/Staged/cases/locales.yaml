# Misspelled locales were valid, and failed only when the database was created.
right: A warning names each locale that cannot work with UTF8.
cluster.yaml:
  postgres:
    databases: { a: { locale: en-US }, b: { locale: en_US.UFT-8 }, c: { locale: de_DE.ISO-8859-1 } }
run: matriarch validate cluster.yaml
has:
  - en-US is not the name of a UTF-8 locale, and databases are created in UTF8
  - en_US.UFT-8 is not the name of a UTF-8 locale
  - de_DE.ISO-8859-1 is not the name of a UTF-8 locale
---
right: The usual spellings cause no warning.
cluster.yaml:
  postgres:
    databases: { a: { locale: C }, b: { locale: en_US.utf8 }, c: { locale: sr_RS.UTF-8@latin } }
run: matriarch validate cluster.yaml
has: valid
lacks: locale
