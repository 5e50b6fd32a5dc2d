namespace VaultGrid.Agent.Tests.Pkcs11;

[Collection<TokenTurns>]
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

    private const string RsaProgram = """
        import java.security.*;
        import java.security.spec.*;
        import java.util.Arrays;
        import javax.crypto.Cipher;

        class Rsa {
            public static void main(String[] arguments) throws Exception {
                var vault = Security.getProvider("SunPKCS11").configure("--name = vault\nlibrary = \"" + System.getenv("MODULE") + "\"");
                var store = KeyStore.getInstance("PKCS11", vault);
                store.load(null, new char[0]);
                var key = (PrivateKey) store.getKey(System.getenv("KEY"), null);
                var certified = store.getCertificate(System.getenv("KEY")).getPublicKey();
                var message = "a token".getBytes();

                for (var bits : new int[] { 256, 384, 512 }) {
                    var terms = new PSSParameterSpec("SHA-" + bits, "MGF1", new MGF1ParameterSpec("SHA-" + bits), bits / 8, 1);
                    var signer = Signature.getInstance("SHA" + bits + "withRSASSA-PSS", vault);
                    signer.initSign(key);
                    signer.setParameter(terms);
                    signer.update(message);
                    var verifier = Signature.getInstance("RSASSA-PSS", "SunRsaSign");
                    verifier.setParameter(terms);
                    verifier.initVerify(certified);
                    verifier.update(message);
                    System.out.print("PS" + bits + " " + verifier.verify(signer.sign()) + ", ");
                }

                var sender = Cipher.getInstance("RSA/ECB/PKCS1Padding", "SunJCE");
                sender.init(Cipher.ENCRYPT_MODE, certified);
                var receiver = Cipher.getInstance("RSA/ECB/PKCS1Padding", vault);
                receiver.init(Cipher.DECRYPT_MODE, key);
                System.out.println("decrypted " + Arrays.equals(message, receiver.doFinal(sender.doFinal(message))));
            }
        }
        """;

    [Fact]
    public async Task A_program_signs_with_PSS_of_each_hash_and_decrypts()
    {
        var site = await TokenSite.OfAsync(grid);

        var said = await site.RunAsync(
            """echo "$PROGRAM" > Rsa.java; java -XX:TieredStopAtLevel=1 Rsa.java""",
            $"KEY={site.Rsa.Name}",
            $"PROGRAM={RsaProgram}"
        );

        Assert.Contains("PS256 true, PS384 true, PS512 true, decrypted true", said, StringComparison.Ordinal);
    }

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
