-- When the leader of the active mesh last wrote. Standby clusters watch it (rule L9).
ALTER TABLE mesh_generation ADD COLUMN IF NOT EXISTS alive_at TIMESTAMPTZ;
