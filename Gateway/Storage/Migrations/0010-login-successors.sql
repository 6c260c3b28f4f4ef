-- The hash in "former", and then the hashes of the secrets that were issued for it. Gateways of release 1.2 ignore it.
ALTER TABLE logins ADD COLUMN IF NOT EXISTS successors BYTEA;
