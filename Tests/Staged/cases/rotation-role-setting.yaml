# The second role of docs/operate/secrets.md, which acts as the owner while the owner cannot log in.
right: The manifest can declare settings.role for a member of the owner.
cluster.yaml:
  secrets: { shop2: { env: APP_PASSWORD } }
  postgres:
    databases: { shop: { owner: shop } }
    roles:
      shop: { login: false }
      shop2: { password: { secret: shop2 }, memberOf: [shop], settings: { role: shop } }
run: matriarch validate cluster.yaml
lacks: use memberOf instead
has: [valid]
exit: 0
