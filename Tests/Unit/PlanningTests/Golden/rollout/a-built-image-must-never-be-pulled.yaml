manifest: { postgres: { image: "matriarch.invalid/spilo-17:4.0-p3-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef" } }
only: [built-image-missing, pull]
plan:
