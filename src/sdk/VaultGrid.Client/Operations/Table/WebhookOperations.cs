using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/webhooks</c></summary>
internal static class WebhookOperations
{
    public static readonly OperationGroup Group = new("webhooks");

    private static readonly Parameters<string> Name = Ids.Own("webhook");

    // The rule decides, by who owns the webhook.
    private static readonly Requirement ByOwner = new Requirement.AnyCaller().AndRule();

    public static readonly Operation<NewWebhook, WebhookStatus> AddWebhook = new(Group)
    {
        Summary = "Adds a webhook. Only this answer has its secret.",
        Route = Post("/webhooks", Body<NewWebhook>()),
        Needs = _ => ByOwner,
        Call = (grid, body, cancel) => grid.Webhooks.AddAsync(body, cancel),
    };

    public static readonly Operation<Done, Page<WebhookStatus>> ListWebhooks = new(Group)
    {
        Summary = "The caller's webhooks, in order of name; all for who operates the grid.",
        Route = Get("/webhooks"),
        Needs = _ => ByOwner,
        Call = (grid, _, cancel) => grid.Webhooks.ListAsync(cancel),
    };

    public static readonly Operation<string, WebhookStatus> GetWebhook = new(Group)
    {
        Summary = "One webhook.",
        Route = Get("/webhooks/{webhook}", Name),
        Needs = _ => ByOwner,
        Call = (grid, name, cancel) => grid.Webhooks.GetAsync(name, cancel),
    };

    public static readonly Operation<string, WebhookStatus> RemoveWebhook = new(Group)
    {
        Summary = "Removes a webhook with its pending deliveries and its tries.",
        Route = Post("/webhooks/{webhook}/remove", Name),
        Needs = _ => ByOwner,
        Call = (grid, name, cancel) => grid.Webhooks.RemoveAsync(name, cancel),
    };

    public static readonly Operation<string, WebhookStatus> EnableWebhook = new(Group)
    {
        Summary = "Lets a disabled webhook go on where it stopped.",
        Route = IdempotentPost("/webhooks/{webhook}/enable", Name),
        Needs = _ => ByOwner,
        Call = (grid, name, cancel) => grid.Webhooks.EnableAsync(name, cancel),
    };

    public static readonly Operation<(string Name, SecretRotation Body), WebhookStatus> RotateWebhookSecret = new(Group)
    {
        Summary = "Makes a new secret, which only this answer has. During the overlap, both sign.",
        Route = Post("/webhooks/{webhook}/rotate", Name.And(Body<SecretRotation>())),
        Needs = _ => ByOwner,
        Call = (grid, call, cancel) => grid.Webhooks.RotateAsync(call.Name, call.Body, cancel),
    };

    public static readonly Operation<(string Name, PageQuery Page), Page<WebhookTry>> ListWebhookTries = new(Group)
    {
        Summary = "A webhook's tries by page, newest first.",
        Route = Get("/webhooks/{webhook}/tries", Name.And(Queries.Page)),
        Needs = _ => ByOwner,
        Call = (grid, call, cancel) => grid.Webhooks.ListTriesAsync(call.Name, call.Page, cancel),
    };

    public static readonly Operation<(string Name, WebhookResend Body), WebhookStatus> ResendToWebhook = new(Group)
    {
        Summary = "Starts one event's delivery anew, or all that were given up.",
        Route = IdempotentPost("/webhooks/{webhook}/resend", Name.And(Body<WebhookResend>())),
        Needs = _ => ByOwner,
        Call = (grid, call, cancel) => grid.Webhooks.ResendAsync(call.Name, call.Body, cancel),
    };

    public static readonly Operation<string, WebhookTry> TestWebhook = new(Group)
    {
        Summary = "Posts one signed test event now, and tells how that went.",
        Route = Post("/webhooks/{webhook}/test", Name),
        Needs = _ => ByOwner,
        Call = (grid, name, cancel) => grid.Webhooks.TestAsync(name, cancel),
    };
}
