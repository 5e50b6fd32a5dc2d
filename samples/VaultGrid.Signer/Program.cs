using System.CommandLine;
using System.Security.Cryptography;
using Net.Pkcs11Interop.Common;
using VaultGrid.Signer;

var module = new Option<string>("--module")
{
    Description = "The PKCS#11 module",
    Required = true,
    Recursive = true,
};
var label = new Option<string>("--token")
{
    Description = "The token's label",
    Required = true,
    Recursive = true,
};
var pinFile = new Option<string>("--pin-file") { Description = "A file with the PIN, if the token wants one", Recursive = true };
var key = new Argument<string>("key") { Description = "The key's label" };
var file = new Argument<string>("file");

var root = new RootCommand("Signs files with a key in any PKCS#11 token.")
{
    module,
    label,
    pinFile,
    Verb(new("list", "List the token's private keys"), List),
    Verb(new("public-key", "Print a public key as PEM") { key }, PrintPublicKey),
    Verb(new("sign", "Sign FILE into FILE.sig") { key, file }, Sign),
    Verb(new("verify", "Check FILE against FILE.sig") { key, file }, Verify),
};
return root.Parse(args).Invoke();

static void List(Token token, ParseResult line)
{
    foreach (var (name, type) in token.Keys())
        Console.WriteLine($"{name} {type}");
}

void PrintPublicKey(Token token, ParseResult line)
{
    using var publicKey = token.PublicKey(line.GetRequiredValue(key));
    Console.WriteLine(publicKey.ExportSubjectPublicKeyInfoPem());
}

void Sign(Token token, ParseResult line)
{
    var path = line.GetRequiredValue(file);
    using var document = File.OpenRead(path);
    File.WriteAllBytes($"{path}.sig", token.Sign(line.GetRequiredValue(key), document));
    Console.WriteLine($"wrote {path}.sig");
}

void Verify(Token token, ParseResult line)
{
    var path = line.GetRequiredValue(file);
    using var document = File.OpenRead(path);
    if (!token.Verify(line.GetRequiredValue(key), document, File.ReadAllBytes($"{path}.sig")))
        throw new SignerException($"{path}.sig is not this key's signature of {path}");
    Console.WriteLine("the signature is valid");
}

Command Verb(Command command, Action<Token, ParseResult> action)
{
    command.SetAction(line =>
    {
        try
        {
            using var token = Open(line);
            action(token, line);
            return 0;
        }
        catch (Pkcs11Exception rejected) when (rejected.RV == CKR.CKR_FUNCTION_REJECTED)
        {
            return Fail("the token wants this signature approved: run the command again afterwards");
        }
        catch (Exception failure)
            when (failure is SignerException or Pkcs11Exception or UnmanagedException or IOException or UnauthorizedAccessException)
        {
            return Fail(failure.Message);
        }
    });
    return command;
}

Token Open(ParseResult line)
{
    var text = line.GetValue(pinFile) is { } path ? File.ReadAllBytes(path) : null;
    var pin = text?.AsSpan().TrimEnd("\r\n"u8).ToArray();
    try
    {
        return new Token(line.GetRequiredValue(module), line.GetRequiredValue(label), pin);
    }
    finally
    {
        CryptographicOperations.ZeroMemory(text);
        CryptographicOperations.ZeroMemory(pin);
    }
}

static int Fail(string message)
{
    Console.Error.WriteLine($"error: {message}");
    return 1;
}
