using System;

namespace PlanetarySurvival.Engine
{
    /// <summary>The library has refused a call. Network and server failures are events instead.</summary>
    public sealed class PlanetaryException : Exception
    {
        internal PlanetaryException(Status status, string message)
            : base(message) => Status = status;

        public Status Status { get; }
    }
}
