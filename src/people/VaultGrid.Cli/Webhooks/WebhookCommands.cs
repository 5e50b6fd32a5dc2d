namespace VaultGrid.Cli.Webhooks;

internal static class WebhookCommands
{
    public static Command Group() =>
        new GroupCommand(
            "webhook",
            "Have events posted to your HTTPS endpoints",
            new WebhookAddCommand(),
            new WebhookListCommand(),
            new WebhookTestCommand(),
            new WebhookTriesCommand(),
            new WebhookResendCommand(),
            new WebhookRotateCommand(),
            new WebhookChangeCommand("enable", "Let a disabled webhook go on where deliveries stopped", (webhooks, name, cancel) =>
                webhooks.EnableAsync(name, cancel)
            ),
            new WebhookChangeCommand("remove", "Remove a webhook with its pending deliveries", (webhooks, name, cancel) =>
                webhooks.RemoveAsync(name, cancel)
            )
        );

    public static Argument<string> Name() => Inputs.Argument("NAME", "Name of the webhook");
}
