name: idle-containers
system: described
compose: docker-compose.yml
nodes: [{ service: node }, { service: peer }]
endpoints: { none: { command: 'true' } }
