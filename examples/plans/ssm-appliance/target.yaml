# The SSM twin, described like any appliance with a console and a GUI. For real servers, remove `twinOf` and add `ssh`.
name: ssm-appliance
system: generic
twinOf: ssm
nodes:
  - { name: primary-node, addresses: { public: 192.0.2.5 }, console: { prompt: '>>' } }
  - { name: secondary-node, addresses: { public: 192.0.2.10 }, console: { prompt: '>>' } }
endpoints:
  vip: { url: 'https://192.0.2.12:8443/admin/', ca: 'file:ca.crt', expect: Smart Software Manager }
