using System.Net.Sockets;
using System.Text.Json;
using VaultGrid.Client.Operations;

namespace VaultGrid.Relay;

/// <summary>
/// The key manager beside this relay, at its Unix socket. It is a process of its own because it may have a key sign, which no relay may.
/// </summary>
internal sealed class KeyManagerSocket(RelayOptions options) : IDeviceRegistrar
{
    private const int AnswerLimit = 16 * 1024;

    private static readonly Uri Registrations = new($"http://localhost/{DeviceOperations.RegisterDevice.Route.Path}");

    public async Task<Outcome<DeviceRegistrationStatus>> RegisterDeviceAsync(
        DeviceRegistration registration,
        CancellationToken cancellationToken
    )
    {
        if (options.DpkSocket is not { } path)
            return new Refusal(
                RefusalCode.ResourceUnknown,
                $"this grid has no key manager: {RelayOptions.Section}:{nameof(options.DpkSocket)} is not set"
            );
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellationToken);
            using var http = new HttpClient(
                new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, _) => new(new NetworkStream(socket)) }
            )
            {
                MaxResponseContentBufferSize = AnswerLimit,
            };
            using var response = await http.PostAsJsonAsync(
                Registrations,
                registration,
                VaultGridJson.Requests.DeviceRegistration,
                cancellationToken
            );
            if (response.IsSuccessStatusCode)
                return await response.Content.ReadFromJsonAsync(VaultGridJson.Answers.DeviceRegistrationStatus, cancellationToken)
                    ?? throw new JsonException();
            var problem = await response.Content.ReadFromJsonAsync(VaultGridJson.Answers.ProblemDetails, cancellationToken);
            return problem is not null && RefusalCodes.TryParse(problem.Code, out var code)
                ? new Refusal(code, problem.Detail) { Reason = problem.Reason }
                : throw new JsonException();
        }
        catch (Exception fault)
            when (fault
                    is SocketException
                        or ArgumentOutOfRangeException
                        or HttpRequestException
                        or JsonException
                        or TaskCanceledException { InnerException: TimeoutException }
            )
        {
            return new Refusal(RefusalCode.DpkUnreachable, $"no key manager answers at {path}: 'vaultgrid dpk manage' starts one");
        }
    }
}
