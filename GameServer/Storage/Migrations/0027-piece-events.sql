-- True for an event of a piece. The columns structure and structure_type then hold its id and the number of its kind.
ALTER TABLE structure_events ADD COLUMN IF NOT EXISTS is_piece BOOL NOT NULL DEFAULT false;

-- Pieces may outnumber structures a thousand times, so the newest events of structures need their own way in.
CREATE INDEX IF NOT EXISTS structure_events_is_piece ON structure_events (is_piece, at);
