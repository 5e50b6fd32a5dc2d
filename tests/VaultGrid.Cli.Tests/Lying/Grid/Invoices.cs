using System.Text;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

internal static class Invoices
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Files a request for a signature of the first cluster's treasury.</summary>
    public static async Task<RequestDocument> FileInvoiceAsync(this LocalVaultGrid grid, string keyId = "treasury")
    {
        var key = (await grid.Client.GetKeyAsync(new ClusterId(1), KeyId.Parse(keyId), Cancel)).Value;
        var request = RequestDocument.Of(
            new SignRequest
            {
                Key = key.Key,
                Path = DerivationPath.Parse("m/44'/60'/0'/0/0").Value,
                Subject = new SigningSubject.Digest(Hash256.Sha256(Encoding.UTF8.GetBytes("invoice"))),
                Id = RequestId.FromRandom(Guid.NewGuid().ToByteArray()),
                Cluster = key.Cluster,
                Policy = key.Policy,
                Revocations = 1,
                Expires = DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.AddHours(1).ToUnixTimeSeconds()),
                Purpose = "an invoice",
            }
        );
        Assert.Null((await grid.Client.SubmitAsync(new(request.Utf8), Cancel)).Refusal);
        return request;
    }
}
