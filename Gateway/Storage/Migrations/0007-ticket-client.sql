-- The random id of the client that got the newest ticket. Only that client may reconnect; any other must log in deliberately.
ALTER TABLE accounts ADD COLUMN IF NOT EXISTS ticket_client UUID;
