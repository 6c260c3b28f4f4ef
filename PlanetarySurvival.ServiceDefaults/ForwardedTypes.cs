using System.Runtime.CompilerServices;
using PlanetarySurvival.ServiceDefaults;

// Programs that were compiled against an earlier release look for these types in this assembly.
[assembly: TypeForwardedTo(typeof(BatchScheduling))]
[assembly: TypeForwardedTo(typeof(CallStream))]
[assembly: TypeForwardedTo(typeof(CallStream<,>))]
[assembly: TypeForwardedTo(typeof(DatagramPort))]
[assembly: TypeForwardedTo(typeof(DatagramReader))]
[assembly: TypeForwardedTo(typeof(DatagramWriter))]
[assembly: TypeForwardedTo(typeof(GrowingDeadline))]
[assembly: TypeForwardedTo(typeof(HostPlatform))]
[assembly: TypeForwardedTo(typeof(LowPriority))]
[assembly: TypeForwardedTo(typeof(MemberAddress))]
[assembly: TypeForwardedTo(typeof(MeshCertificate))]
[assembly: TypeForwardedTo(typeof(MeshChannel))]
[assembly: TypeForwardedTo(typeof(PortableSleep))]
