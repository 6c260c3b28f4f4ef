-- Accounts at Steam, Meta or an OpenID Connect provider that sign in as a player. The issuer is empty except for OpenID Connect.
-- The foreign key also removes them when a program of an earlier release deletes the account.
CREATE TABLE IF NOT EXISTS identities (
    provider TEXT NOT NULL,
    issuer TEXT NOT NULL,
    subject TEXT NOT NULL,
    player INT8 NOT NULL REFERENCES accounts (player) ON DELETE CASCADE,
    linked_at TIMESTAMPTZ NOT NULL DEFAULT now(),
    PRIMARY KEY (provider, issuer, subject),
    UNIQUE (player, provider)
);
