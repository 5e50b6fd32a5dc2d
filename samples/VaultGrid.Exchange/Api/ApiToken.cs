using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Exchange;

/// <summary>
/// Lets in only the exchange's own front end, which knows the bearer token. Logging customers in is that front end's job.
/// </summary>
internal sealed class ApiToken : IEndpointFilter
{
    private const int Shortest = 32;

    private readonly byte[] _expected;

    public ApiToken(IOptions<ExchangeOptions> options)
    {
        var token = File.ReadAllText(options.Value.TokenFile).Trim();
        if (token.Length < Shortest)
            throw new InvalidOperationException($"The token in Exchange:TokenFile has {token.Length} characters; it needs {Shortest}.");
        _expected = Digest($"Bearer {token}");
    }

    public ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next) =>
        CryptographicOperations.FixedTimeEquals(Digest(context.HttpContext.Request.Headers.Authorization.ToString()), _expected)
            ? next(context)
            : new(Results.Unauthorized());

    private static byte[] Digest(string header) => SHA256.HashData(Encoding.UTF8.GetBytes(header));
}
