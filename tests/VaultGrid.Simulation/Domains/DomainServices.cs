namespace VaultGrid.Simulation;

/// <summary>Programs that encrypt with a Domain and never hear of its rotations: a service with a handle, and jobs with a file.</summary>
internal sealed class DomainServices(Estate estate)
{
    // An envelope has a version and a length before the header.
    private const int HeaderPlace = 5;

    private IKey? _service;

    public DomainOwner Owner { get; } = new(estate);

    private World World => estate.World;

    public async Task OpenAsync()
    {
        await Owner.CreateAsync();
        _service = await Owner.OpenAsync();
    }

    public async Task EncryptAsync(Dice dice)
    {
        var (asked, newest, isService) = (World.Now, Owner.Newest, dice.OneIn(2));
        using var secret = SecretBytes.Random(FileKeyWrap.KeyLength);
        var outcome = isService
            ? (await _service!.EncryptAsync(secret, default, default)).Then(envelope =>
                FileHeader.Parse(envelope.AsSpan(HeaderPlace, FileHeader.Length))
            )
            : await Owner.NewClient().WrapAsync(dice.Of(Owner.Files), FileHeader.NewStreamPart(), secret, default);
        var who = isService ? "the service" : "a job";
        if (!outcome.Is(out var header, out var refusal))
        {
            if (!estate.HasForgotten && estate.Replaced == 0 && !estate.Troubles.AnySince(asked, Part.Grid))
                World.Break(Promise.RefusalIsDue, $"{who} can't encrypt: {refusal}");
            throw new SetbackException(refusal.ToString());
        }

        World.Reach(Mark.CaughtUp, isService && header.MasterVersion > 1);
        if (header.MasterVersion >= newest.Version)
            return;

        // CountsLost is also what a disk that went back leaves behind.
        if (estate.HasForgotten && (!newest.WasCalm || estate.Troubles.CountsLost.WasTrueSince(newest.Asked)))
            World.Allow(Allowance.RotationMissed);
        else
            World.Break(
                Promise.NewestKeyEncrypts,
                $"{who} has encrypted under master key {header.MasterVersion}, after the rotation to {newest.Version}"
            );
    }
}
