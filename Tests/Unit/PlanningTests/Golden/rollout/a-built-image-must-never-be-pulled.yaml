manifest: { postgres: { image: "matriarch.invalid/spilo-17:4.0-p3-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef" } }
only: [built-image-missing, pull]
plan: |
  blocked: [built-image-missing] node-1: no reachable server has matriarch.invalid/spilo-17:4.0-p3-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef; expected a server to copy the image from. To do: Build it again with matriarch image build --base IMAGE, and declare the new image.
  blocked: [built-image-missing] node-2: no reachable server has matriarch.invalid/spilo-17:4.0-p3-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef; expected a server to copy the image from. To do: Build it again with matriarch image build --base IMAGE, and declare the new image.
  blocked: [built-image-missing] node-3: no reachable server has matriarch.invalid/spilo-17:4.0-p3-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef; expected a server to copy the image from. To do: Build it again with matriarch image build --base IMAGE, and declare the new image.
