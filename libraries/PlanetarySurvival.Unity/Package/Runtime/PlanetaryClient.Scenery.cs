#nullable enable
using System;
using static PlanetarySurvival.Engine.Imports;

namespace PlanetarySurvival.Engine
{
    // Pieces and plants, which need Option.Scenery.
    public sealed unsafe partial class PlanetaryClient
    {
        private SceneryBox[] _boxes = new SceneryBox[16];
        private BatchInstance[] _instances = new BatchInstance[128];

        /// <summary>The shape of a kind of piece or plant; empty if there is no such number. Valid until the next call.</summary>
        public ReadOnlySpan<SceneryBox> GetBoxes(SceneryKind kind, int number)
        {
            while (true)
            {
                fixed (SceneryBox* boxes = _boxes)
                {
                    if (Fits(ps_get_boxes(_handle, kind, number, boxes, (uint)_boxes.Length, out var count), count, ref _boxes))
                        return _boxes.AsSpan(0, (int)count);
                }
            }
        }

        /// <summary>The instances of a <see cref="EventKind.BatchChanged"/>; valid until the next call.</summary>
        public ReadOnlySpan<BatchInstance> GetBatch(uint number, out Batch batch)
        {
            while (true)
            {
                fixed (BatchInstance* instances = _instances)
                {
                    var status = ps_get_batch(_handle, number, out batch, instances, (uint)_instances.Length, out var count);
                    if (Fits(status, count, ref _instances))
                        return _instances.AsSpan(0, (int)count);
                }
            }
        }

        /// <summary>The piece or plant within reach that a ray meets before any terrain or structure.</summary>
        public bool PointAt(in Vec3 from, in Vec3 direction, out SceneryTarget target) =>
            Check(ps_point_at(_handle, from, direction, out target));

        /// <summary>
        /// Where a piece would go that is aimed along a ray. To place it, pass <see cref="Site.Action"/> to <see cref="Act"/>. False if no
        /// base is near and the piece is no foundation.
        /// </summary>
        public bool TryGetSite(int piece, in Vec3 from, in Vec3 direction, out Site site) =>
            Check(ps_get_site(_handle, piece, from, direction, out site));
    }
}
