-- The roles and the database, under the chart's default names. Run it with psql as a role that may create both, with the variables
-- silo_password and relay_password set. The first silo creates the tables, and lets the relays' role read the two that list the silos.
CREATE ROLE vaultgrid LOGIN PASSWORD :'silo_password';
CREATE ROLE vaultgrid_relay LOGIN PASSWORD :'relay_password';

-- Without superuser rights, as on a managed server, only a member of a role can give it a database.
GRANT vaultgrid TO CURRENT_USER;
CREATE DATABASE vaultgrid OWNER vaultgrid;
REVOKE ALL ON DATABASE vaultgrid FROM PUBLIC;
GRANT CONNECT ON DATABASE vaultgrid TO vaultgrid_relay;
