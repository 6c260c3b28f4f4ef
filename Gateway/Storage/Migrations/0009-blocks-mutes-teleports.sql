-- Game servers poll these three tables. The foreign keys also remove the rows when a program of an earlier release deletes an account.

-- Whose chat a player does not receive. The second key finds the rows that name a deleted player.
CREATE TABLE IF NOT EXISTS blocks (
    player INT8 NOT NULL REFERENCES accounts (player) ON DELETE CASCADE,
    blocked INT8 NOT NULL REFERENCES accounts (player) ON DELETE CASCADE,
    PRIMARY KEY (player, blocked),
    UNIQUE (blocked, player)
);

-- Who may not chat, until when, and why.
CREATE TABLE IF NOT EXISTS mutes (
    player INT8 NOT NULL PRIMARY KEY REFERENCES accounts (player) ON DELETE CASCADE,
    until TIMESTAMPTZ NOT NULL,
    reason TEXT NOT NULL
);

-- Each player's latest teleport order.
CREATE TABLE IF NOT EXISTS teleports (
    player INT8 NOT NULL PRIMARY KEY REFERENCES accounts (player) ON DELETE CASCADE,
    id INT8 NOT NULL,
    -- Metres from the planet's centre; null for the player's spawn point.
    x FLOAT8,
    y FLOAT8,
    z FLOAT8,
    by_operator BOOL NOT NULL,
    due_at TIMESTAMPTZ NOT NULL,
    -- Set by the game server that moved the player.
    finished_at TIMESTAMPTZ,
    -- The end of the cool-down of the player's own last order. An operator's order leaves it unchanged.
    cool_down_until TIMESTAMPTZ
);
