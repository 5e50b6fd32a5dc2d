namespace VaultGrid.Relay;

/// <summary><c>/v1/dpk/registrations</c></summary>
internal static class DeviceResource
{
    public const string Registrations = "/dpk/registrations";

    public static void Map(RouteGroupBuilder v1) =>
        v1.MapPost(Registrations, (Delegate)RegisterAsync)
            .Takes<DeviceRegistration>()
            .Answers<DeviceRegistrationStatus>(
                "dpk",
                "registerDevice",
                "A device's token for the key registry, or the proof of control or the fee that is still missing."
            )
            .Produces<ProblemDetails>(StatusCodes.Status502BadGateway, ProblemDetails.MediaType);

    private static Task<IResult> RegisterAsync(HttpContext http) =>
        http.AnswerAsync(VaultGridJson.Requests.DeviceRegistration, VaultGridJson.Answers.DeviceRegistrationStatus, (grid, body, cancel) =>
            grid.RegisterDeviceAsync(body, cancel)
        );
}
