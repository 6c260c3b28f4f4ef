-- For the deletion of ended sanctions.
CREATE INDEX IF NOT EXISTS bans_by_end ON bans (until);

CREATE INDEX IF NOT EXISTS mutes_by_end ON mutes (until);
