using Npgsql;
using StackExchange.Redis;

namespace PlanetarySurvival.Storage.Tests.Addresses;

public sealed class AddressTests
{
    private const string Plain = "Host=db;Database=world;Username=ada;Password=pw";

    [Theory]
    [InlineData("postgresql://ada:pw@db/world", Plain)]
    [InlineData("\"POSTGRES://ada:pw@db/world\"\r\n", Plain)]
    [InlineData("jdbc:postgresql://db/world?user=ada&password=pw", Plain)]
    [InlineData("host=db dbname=world user=ada password='pw'", Plain)]
    [InlineData("Host=db; Database=world; Username=ada; Password=pw\n", Plain)]
    [InlineData("postgresql://ada:pw@db/world?sslmode=require", Plain + ";SSL Mode=Require")]
    [InlineData("postgresql://ada:pw@db:26257/world?sslmode=verify-full&sslrootcert=/ca", Plain + ";Port=26257;SSL Mode=VerifyFull;Root Certificate=/ca")]
    [InlineData("postgres://ada:pw@db/world?channel_binding=require&application_name=a%20b", Plain + ";Channel Binding=Require;Application Name=a b")]
    [InlineData("postgresql://ada:pw@a:1,b:2/world", Plain + ";Host=a:1,b:2")]
    [InlineData("postgresql://ada:pw@[::1]:5433/world", Plain + ";Host=::1;Port=5433")]
    [InlineData("postgresql://ada:p%40w%3B@db/world", Plain + ";Password='p@w;'")]
    [InlineData("postgresql://ada:p@w/+#?x@db/world", Plain + ";Password='p@w/+#?x'")]
    [InlineData("postgresql://db:5432/world?user=ada@org&password=pw", Plain + ";Port=5432;Username=ada@org")]
    [InlineData(Plain + ";SSL Mode=verify-full", Plain + ";SSL Mode=VerifyFull")]
    [InlineData("Host=db;dbname=world;User Id=ada;Password=pw;sslmode=verify_ca;sslrootcert=/ca", Plain + ";SSL Mode=VerifyCA;Root Certificate=/ca")]
    public void A_database_address_is_read(string text, string expected) =>
        Assert.Equal(Settings(new NpgsqlConnectionStringBuilder(expected)), Settings(DatabaseAddress.Parse(text)));

    [Theory]
    [InlineData("mysql://ada:hunter2@db/world", "the scheme mysql")]
    [InlineData("postgresql://ada:hunter2@db/world?sslmod=require", "the parameter sslmod")]
    [InlineData("postgresql://ada:hunter2@db/world?sslmode=yes", "the parameter sslmode")]
    [InlineData("postgresql://ada:hunter2/world", "the host")]
    [InlineData("postgresql:/ada:hunter2@db/world", "Expected postgresql://")]
    [InlineData("Host=db;Password=a;hunter2=b", "semicolon")]
    [InlineData("Host=ada:hunter2@db;Database=world", "the host")]
    [InlineData("Host=db;Password=hunter2;SSL Mode=full", "the parameter ssl mode")]
    [InlineData("Host=db;Databse=world;Password=hunter2", "the parameter databse")]
    [InlineData("ada:hunter2@db/world?sslmode=require", "Expected postgresql://")]
    [InlineData("", "the host")]
    public void An_invalid_database_address_is_refused_without_its_password(string text, string reason) =>
        AssertRefused(() => DatabaseAddress.Parse(text), reason);

    [Theory]
    [InlineData("redis://default:pw@cache:6379", "cache:6379,password=pw")]
    [InlineData("redis://:pw@cache/", "cache:6379,password=pw")]
    [InlineData("'redis://pw@cache'\n", "cache:6379,password=pw")]
    [InlineData("rediss://ada:p%40w@cache:6380/2", "cache:6380,user=ada,password=p@w,ssl=true,defaultDatabase=2")]
    [InlineData("valkeys://[::1]?connectTimeout=100", "[::1]:6379,ssl=true,connectTimeout=100")]
    [InlineData("a:1, b:2,serviceName=main\r\n", "a:1,b:2,serviceName=main")]
    public void A_Redis_address_is_read(string text, string expected) =>
        Assert.Equal(
            ConfigurationOptions.Parse(expected).ToString(includePassword: true), CacheAddress.Parse(text).ToString(includePassword: true));

    [Theory]
    [InlineData("http://:hunter2@cache", "the scheme http")]
    [InlineData("default:hunter2@cache:6379", "the host")]
    [InlineData("redis://:hunter2@cache/zero", "an option")]
    [InlineData("cache,password=a,hunter2=b", "comma")]
    public void An_invalid_Redis_address_is_refused_without_its_password(string text, string reason) => AssertRefused(() => CacheAddress.Parse(text), reason);

    private static void AssertRefused(Func<object> parse, string reason)
    {
        var refusal = Assert.Throws<FormatException>(parse).ToString();
        Assert.Contains(reason, refusal, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", refusal, StringComparison.Ordinal);
    }

    private static string[] Settings(NpgsqlConnectionStringBuilder settings) => [.. settings.Keys.Order().Select(key => $"{key}={settings[key]}")];
}
