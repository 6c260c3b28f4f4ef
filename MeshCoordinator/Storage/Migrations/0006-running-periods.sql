-- world_clock.settled_at is the running time. Each period says which date rows got when the running time was running_at.
CREATE TABLE IF NOT EXISTS running_periods (
    running_at TIMESTAMPTZ NOT NULL PRIMARY KEY,
    dated_at TIMESTAMPTZ NOT NULL
);
-- Earlier releases counted their stops, so their past is one period. It begins when the database's clock last jumped back.
INSERT INTO running_periods (running_at, dated_at)
SELECT coalesce(set_back_at, '1970-01-01 00:00:00+00'),
    coalesce(set_back_at, '1970-01-01 00:00:00+00') - greatest(settled_at - saved_at, INTERVAL '0 seconds')
FROM world_clock
ON CONFLICT (running_at) DO NOTHING;
-- No leader has saved this row: the world is from before 1.3, had no timers, and its game has always seen the calendar.
UPDATE world_clock SET world_at = now(), saved_at = now() WHERE world_at = saved_at AND settled_at = saved_at AND saved_at < now();
