// A backend with the client that Kiota generated.
using System.Security.Cryptography.X509Certificates;
using ApiSdk;
using ApiSdk.Models;
using Microsoft.Kiota.Abstractions.Authentication;
using Microsoft.Kiota.Bundle;

var passphrase = File.ReadLines(Setting("PASSPHRASE_FILE")).First();
using var certificate = X509Certificate2.CreateFromEncryptedPemFile(Setting("CLIENT_CERT"), passphrase, Setting("CLIENT_KEY"));
var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
trust.CustomTrustStore.ImportFromPemFile(Setting("AUTHORITIES"));
using var http = new HttpClient(
    new SocketsHttpHandler { UseProxy = false, SslOptions = { ClientCertificates = [certificate], CertificateChainPolicy = trust } }
);
using var adapter = new DefaultRequestAdapter(new AnonymousAuthenticationProvider(), httpClient: http) { BaseUrl = Setting("GRID") };
var grid = new ApiClient(adapter).V1;

var payments = grid.Wallet.Accounts[args[0]].Payments;
var expires = DateTimeOffset.UtcNow.AddHours(2).ToOffset(TimeSpan.FromHours(5.5));
var order = new PaymentOrder
{
    Id = "kiota",
    To = args[1],
    Amount = "1",
    Expires = expires,
};
var payment = await payments.PostAsync(order);
var request = await grid.Requests[payment!.RequestId].GetAsync();
try
{
    order.Amount = "2";
    await payments.PostAsync(order);
}
catch (ProblemDetails refusal)
{
    Console.WriteLine($"{payment.Id} {payment.State} {request!.RequestId} {refusal.Code}");
}

static string Setting(string name) => Environment.GetEnvironmentVariable($"VAULTGRID_{name}")!;
