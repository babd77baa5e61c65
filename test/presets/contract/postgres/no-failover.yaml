# For `haywire explore`, which would otherwise spend its time waiting for a failover.
name: contract-postgres
extends: postgres
compose: docker-compose.yml
workload: { prefix: hw }
notApplicable: { primary-takes-over: Nothing promotes the standby }
