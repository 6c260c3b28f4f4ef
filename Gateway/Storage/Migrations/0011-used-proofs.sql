-- The hash of the random value with which "former" was exchanged; null if the request had none.
ALTER TABLE logins ADD COLUMN IF NOT EXISTS retry BYTEA;

-- Hashes of the ID tokens, tickets and nonces that have served a request.
CREATE TABLE IF NOT EXISTS used_proofs (
    hash BYTEA NOT NULL PRIMARY KEY,
    used_at TIMESTAMPTZ NOT NULL DEFAULT now()
);
CREATE INDEX IF NOT EXISTS used_proofs_by_time ON used_proofs (used_at);
