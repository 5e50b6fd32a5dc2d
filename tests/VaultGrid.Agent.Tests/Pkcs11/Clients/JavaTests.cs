namespace VaultGrid.Agent.Tests.Pkcs11;

public sealed class JavaTests(AgentGrid grid)
{
    private const string Script = """
        export JAVA_TOOL_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
        printf 'name = vault\nlibrary = "%s"\n' "$MODULE" > pkcs11.cfg
        vault=(-keystore NONE -storetype PKCS11 -storepass unused -addprovider SunPKCS11 -providerArg pkcs11.cfg)

        keytool -certreq "${vault[@]}" -alias "$KEY" -file request.pem
        openssl req -in request.pem -verify -noout

        echo hello > hello.txt
        jar --create --file app.jar hello.txt
        jarsigner "${vault[@]}" app.jar "$KEY"
        jarsigner -verify -verbose -certs app.jar
        """;

    [Theory]
    [InlineData("P-256")]
    [InlineData("RSA")]
    public async Task Keytool_signs_a_request_and_jarsigner_a_jar(string kind)
    {
        var site = await TokenSite.OfAsync(grid);

        var said = await site.RunAsync(Script, $"KEY={(kind == "RSA" ? site.Rsa : site.Shared).Name}");

        Assert.Contains("verify OK", said, StringComparison.Ordinal);
        Assert.Contains("jar verified.", said, StringComparison.Ordinal);
        Assert.Contains("X.509, CN=PKCS11 test CA", said, StringComparison.Ordinal);
    }
}
