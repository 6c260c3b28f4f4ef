using System.Runtime.CompilerServices;
using PlanetarySurvival.ServiceDefaults;

// Programs that were compiled against an earlier release look for these types in this assembly.
[assembly: TypeForwardedTo(typeof(HostPlatform))]
[assembly: TypeForwardedTo(typeof(MeshCertificate))]
[assembly: TypeForwardedTo(typeof(MeshChannel))]
