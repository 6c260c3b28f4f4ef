using System.Reflection;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using CsCheck;
using Xunit.v3;

[assembly: PlanetarySurvival.Testing.FixedSeeds]

namespace PlanetarySurvival.Testing;

/// <summary>Seeds each property test with its name, so that every run checks the same cases. A soak run draws fresh ones.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class FixedSeedsAttribute : BeforeAfterTestAttribute
{
    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (Soak.IsOn)
            return;

        Check.Threads = 1;
        GeneratorOfThread(null) = new PCG(1, BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes(methodUnderTest.Name))));
    }

    // CsCheck's seed argument fixes only the first case. The others come from this thread-static field.
    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "threadPCG")]
    private static extern ref PCG GeneratorOfThread(PCG? type);
}
