-- A mute outlasts its account, as a ban does. Older versions of CockroachDB give the constraint the second name.
ALTER TABLE mutes DROP CONSTRAINT IF EXISTS mutes_player_fkey;
ALTER TABLE mutes DROP CONSTRAINT IF EXISTS fk_player_ref_accounts;

-- Hashes of the names and identities that a banned or muted player has given up; see SanctionKeys.
CREATE TABLE IF NOT EXISTS sanction_keys (
    hash BYTEA NOT NULL,
    player INT8 NOT NULL,
    PRIMARY KEY (hash, player)
);

-- Recently deleted players, about whom game servers may still write; see PlayerDeletion.
CREATE TABLE IF NOT EXISTS deletions (
    player INT8 NOT NULL PRIMARY KEY,
    at TIMESTAMPTZ NOT NULL DEFAULT now()
);

-- Whom an entry is about; see AuditSql.
ALTER TABLE audit_log ADD COLUMN IF NOT EXISTS player INT8;
CREATE INDEX IF NOT EXISTS audit_log_by_player ON audit_log (player);

CREATE INDEX IF NOT EXISTS friends_by_friend ON friends (friend);
