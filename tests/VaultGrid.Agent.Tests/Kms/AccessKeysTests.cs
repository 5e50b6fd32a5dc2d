using System.Text;
using VaultGrid.Agent.Kms;

namespace VaultGrid.Agent.Tests.Kms;

public sealed class AccessKeysTests
{
    private const string Secret = "wJalr/K7MDENG+bPxRfiCY#z=";

    [Theory, Quick]
    [InlineData($"AKIA1 {Secret}")]
    [InlineData($"# payroll\r\n\r\n  AKIA1\t{Secret}  # since May\r\nAKIA2:{Secret}2\r\n")]
    [InlineData($"Access key ID,Secret access key\rAKIA1,{Secret}\r")]
    [InlineData($"\"Access key ID\",\"Secret access key\"\n\"AKIA1\",\"{Secret}\"\n")]
    [InlineData($"[default]\naws_access_key_id = AKIA1\nregion = eu-west-1\naws_secret_access_key = {Secret}\n")]
    [InlineData($"[a]\naws_secret_access_key={Secret}\naws_access_key_id=AKIA1\n[b]\n#aws_access_key_id=AKIA2\n")]
    [InlineData($"export AWS_ACCESS_KEY_ID=AKIA1\nexport AWS_SECRET_ACCESS_KEY='{Secret}'\n")]
    public void File_is_read_as_people_save_it(string text)
    {
        foreach (var encoding in (Encoding[])[new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode])
        {
            using var keys = AccessKeys.FromFile([.. encoding.GetPreamble(), .. encoding.GetBytes(text)]).Value;

            var secret = new byte[Secret.Length];
            keys.SecretOf("AKIA1")!.CopyTo(secret);
            Assert.Equal(Secret, Encoding.ASCII.GetString(secret));
        }
    }

    [Fact, Quick]
    public void Other_setting_of_a_profile_is_no_access_key()
    {
        var text = $"[a]\nendpoint_url: http://127.0.0.1:4599/\naws_access_key_id=AKIA1\naws_secret_access_key={Secret}";

        using var keys = AccessKeys.FromFile(Encoding.UTF8.GetBytes(text)).Value;

        Assert.Null(keys.SecretOf("endpoint_url"));
    }

    [Theory, Quick]
    [InlineData("# nobody\n", "no access key")]
    [InlineData("AKIA1 short", "line 1: a secret has 20")]
    [InlineData($"\n{Secret}", "line 2: an access key's id")]
    [InlineData($"AKIA1 {Secret} more", "line 1: a secret has")]
    [InlineData($"AKIA1 {Secret}\nAKIA1 {Secret}", "line 2: an earlier line")]
    [InlineData($"[a]\naws_access_key_id=AKIA1\n[b]\naws_secret_access_key={Secret}", "line 3: each profile needs")]
    [InlineData("aws_access_key_id=AKIA1", "line 1: each profile needs")]
    public void Unusable_file_is_refused_without_its_secret(string text, string reason)
    {
        var detail = AccessKeys.FromFile(Encoding.UTF8.GetBytes(text)).Refusal?.Detail;

        Assert.Contains(reason, detail, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret[..5], detail, StringComparison.Ordinal);
    }
}
