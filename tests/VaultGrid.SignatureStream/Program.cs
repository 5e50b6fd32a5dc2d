// signature-stream URL KEY: signs payments until the file `stop` exists, and then looks for each in the grid's history.
// The working directory has authorities.pem, ops.pem, ops.key and passphrase.
using System.Text;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model;

var time = TimeProvider.System;
var known = KnownAuthorities.Open(File.ReadAllText("authorities.pem"), time.GetUtcNow()).Value;
var passphrase = Encoding.UTF8.GetBytes(File.ReadAllText("passphrase").TrimEnd('\n'));
using var identity = TlsIdentity.FromPem(File.ReadAllText("ops.pem"), File.ReadAllText("ops.key"), passphrase).Value;
using var grid = VaultGridClient.Create(new() { Address = new(args[0]) }, identity, known, time).Value;
var key = (await new KeyDirectory(grid, identity, known, time).OpenAsync(args[1], default)).Value;

HashSet<string> unrecorded = [];
var (signed, failed) = (0, 0);
for (ulong nonce = 0; !File.Exists("stop"); nonce++)
{
    if ((await key.SignAsync(Payment(nonce), Authorisation.OwnCall, default)).Is(out var result, out var refusal))
    {
        unrecorded.Add(Hex.Encode(((SignResult.Signed)result).Parts[0].Signature.Span[..32]));
        if (++signed == 1)
            Console.WriteLine("signing");
    }
    else
    {
        failed++;
        Console.WriteLine($"{time.GetUtcNow():T} payment {nonce}: {refusal}");
    }

    await Task.Delay(TimeSpan.FromMilliseconds(300), time);
}

string? after = null;
do
{
    var page = (
        await grid.ListRequestsAsync(
            new()
            {
                State = "done",
                After = after,
                Limit = PageQuery.LimitMax,
            },
            default
        )
    ).Value;
    unrecorded.ExceptWith(
        page.Items.Select(request => request.Signature).OfType<SignatureStatus>().Select(done => Hex.Encode(done.R.Span))
    );
    after = page.Next;
} while (after is not null);

Console.WriteLine($"{signed} signatures, {failed} failed, {unrecorded.Count} lost");
return failed + unrecorded.Count == 0 ? 0 : 1;

static SignInput Payment(ulong nonce)
{
    var payment = new Eip1559Transaction
    {
        ChainId = 11155111,
        Nonce = nonce,
        To = EthereumAddress.Parse("0x70997970C51812dc3A010C7d01b50e0d17dc79C8").Value,
        Value = 1,
        GasLimit = 21_000,
        MaxFeePerGas = 30_000_000_000,
        MaxPriorityFeePerGas = 1_500_000_000,
    };
    return new(SigningAlgorithm.EthereumTransaction, payment.EncodeUnsigned()) { Path = DerivationPath.Parse("m/44'/60'/0'/0/0").Value };
}
