#nullable enable
using System;
using static PlanetarySurvival.Engine.Imports;

namespace PlanetarySurvival.Engine
{
    // Requests to the gateway. Each returns the number that its EventKind.RequestDone repeats.
    public sealed unsafe partial class PlanetaryClient
    {
        public uint CreateAccount(string name, string password) =>
            Checked(ps_create_account(_handle, Utf8(name), Utf8(password), out var request), request);

        public uint LogIn(string name, string password) =>
            Checked(ps_log_in(_handle, Utf8(name), Utf8(password), out var request), request);

        /// <summary>Continues the login of an <see cref="EventKind.RefreshToken"/>.</summary>
        public uint ResumeLogin(string name, string refreshToken) =>
            Checked(ps_resume_login(_handle, Utf8(name), Utf8(refreshToken), out var request), request);

        /// <summary>Logs in with a provider: <see cref="EventKind.ProofNeeded"/> follows. With null, no account is created.</summary>
        public uint SignIn(string? wantedName) => Checked(ps_sign_in(_handle, Utf8(wantedName), out var request), request);

        /// <summary>Answers <see cref="EventKind.ProofNeeded"/>; the token is null if there is none. False if it is too late.</summary>
        public bool AnswerProof(uint number, Provider provider, string? token, ulong user = 0, ulong app = 0)
        {
            fixed (byte* text = Utf8(token))
            {
                var proof = new Proof { Provider = provider, User = user, App = app, Token = (IntPtr)text };
                return Check(ps_answer_proof(_handle, number, token is null ? null : &proof));
            }
        }

        /// <summary>Unlike <see cref="RequestKind.SetPassword"/>, it also works after <see cref="ResumeLogin"/>.</summary>
        public uint ChangePassword(string oldPassword, string newPassword) =>
            Checked(ps_change_password(_handle, Utf8(oldPassword), Utf8(newPassword), out var request), request);

        /// <summary>Lets another identity sign in as this player.</summary>
        public uint Link(Provider provider, string token, ulong user = 0, ulong app = 0)
        {
            fixed (byte* text = Utf8(token))
            {
                var proof = new Proof { Provider = provider, User = user, App = app, Token = (IntPtr)text };
                return Checked(ps_link(_handle, &proof, out var request), request);
            }
        }

        public uint Request(RequestKind kind, string? text = null) =>
            Checked(ps_request(_handle, kind, Utf8(text), out var request), request);

        /// <summary>Answers <see cref="EventKind.Http"/>. With status 0, the body says why it failed. False if it is too late.</summary>
        public bool AnswerHttp(uint number, int status, int retryAfterSeconds, ReadOnlySpan<byte> body)
        {
            fixed (byte* bytes = body)
                return Check(ps_answer_http(_handle, number, status, retryAfterSeconds, bytes, (uint)body.Length));
        }
    }
}
