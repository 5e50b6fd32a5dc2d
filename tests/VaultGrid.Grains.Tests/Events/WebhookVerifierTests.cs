using System.Text;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>The receiver's check, with the vector of the Standard Webhooks libraries.</summary>
public sealed class WebhookVerifierTests
{
    private const string Secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private const string Id = "msg_p5jXN8AQM9LWM0D4loKWxJek";
    private const string Timestamp = "1614265330";
    private const string Body = """{"test": 2432232314}""";
    private const string Signature = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

    // The vector's body is no event, which is noticed only after its signature has passed.
    [Theory]
    [InlineData(Signature, 0)]
    [InlineData("v1,AAAA v1a,AAAA " + Signature, 300)]
    [InlineData(Signature, -300)]
    public void Vector_passes_the_signature_check(string signature, int age) =>
        Assert.Equal(RefusalCode.InputMalformed, Verify(Id, Timestamp, signature, Body, age));

    [Theory]
    [InlineData("msg_other", Timestamp, Signature, Body, 0)]
    [InlineData(Id, "1614265331", Signature, Body, 0)]
    [InlineData(Id, Timestamp, Signature, Body + " ", 0)]
    [InlineData(Id, Timestamp, "v2,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=", Body, 0)]
    [InlineData(Id, Timestamp, "", Body, 0)]
    [InlineData(Id, Timestamp, null, Body, 0)]
    [InlineData(Id, "9223372036854775807", Signature, Body, 0)]
    [InlineData(Id, Timestamp, Signature, Body, 301)]
    [InlineData(Id, Timestamp, Signature, Body, -301)]
    public void Changed_or_stale_delivery_is_refused(string id, string timestamp, string? signature, string body, int age) =>
        Assert.Equal(RefusalCode.WebhookSignature, Verify(id, timestamp, signature, body, age));

    [Theory]
    [InlineData("")]
    [InlineData("whsec_")]
    [InlineData("whsec_AAAA")]
    [InlineData("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")]
    public void Short_or_malformed_secret_is_refused(string secret) => Assert.Throws<ArgumentException>(() => new WebhookVerifier(secret));

    private static RefusalCode Verify(string id, string timestamp, string? signature, string body, int age)
    {
        var verifier = new WebhookVerifier(Secret) { Time = new ManualTime(DateTimeOffset.FromUnixTimeSeconds(1614265330 + age)) };
        return verifier.Verify(id, timestamp, signature, Encoding.UTF8.GetBytes(body)).Code();
    }
}
