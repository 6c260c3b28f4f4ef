-- The design of a game's own planet, whose world has the generator version 2. Null for the standard planet.
ALTER TABLE world_settings ADD COLUMN IF NOT EXISTS planet_fingerprint INT8;

-- The bytes of that design (see DesignFormat), compressed with Brotli and cut into parts. Gateways send them to clients.
CREATE TABLE IF NOT EXISTS planet_parts (
    part INT4 PRIMARY KEY,
    bytes BYTEA NOT NULL
);

-- The messages that operators and services have posted to the game. The transaction that adds a row also adds its parcel.
CREATE TABLE IF NOT EXISTS posts (
    key TEXT PRIMARY KEY,
    -- The SHA-256 of its recipient, message and fields.
    content BYTEA NOT NULL,
    posted_at TIMESTAMPTZ NOT NULL DEFAULT now()
);

CREATE INDEX IF NOT EXISTS posts_posted_at ON posts (posted_at);
