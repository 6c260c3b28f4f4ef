// Voice with libopus. Files of raw samples (48 kHz, mono, 16 bits) stand in for a microphone and for loudspeakers.
#pragma once

#include <array>
#include <cstdint>
#include <fstream>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>

#include <opus/opus.h>

#include "check.h"

class Voice {
public:
    // Either path may be empty. The stream's number and rates are in the manifest.
    Voice(int32_t stream, int32_t bytes_per_second, const std::string &microphone, const std::string &heard_prefix)
        : stream_(stream), heard_prefix_(heard_prefix) {
        if (!microphone.empty()) microphone_.open(microphone, std::ios::binary);
        if (!microphone_) throw std::runtime_error(microphone + " cannot be read.");

        int error;
        encoder_.reset(opus_encoder_create(sample_rate, 1, OPUS_APPLICATION_VOIP, &error));
        check_opus(error);
        check_opus(opus_encoder_ctl(encoder_.get(), OPUS_SET_BITRATE(8 * bytes_per_second)));
        check_opus(opus_encoder_ctl(encoder_.get(), OPUS_SET_VBR(0)));
    }

    // Sends what the microphone has recorded by this time. At the end of its file it begins again.
    void speak(ps_client client, double seconds) {
        if (recorded_until_ < seconds - 1) recorded_until_ = seconds;
        for (Samples samples; microphone_.is_open() && recorded_until_ <= seconds; recorded_until_ += frame_seconds) {
            if (!microphone_.read(reinterpret_cast<char *>(samples.data()), sizeof samples)) {
                microphone_.clear();
                microphone_.seekg(0);
                continue;
            }

            uint8_t frame[255];
            const int size = check_opus(opus_encode(encoder_.get(), samples.data(), frame_samples, frame, sizeof frame));
            check(ps_send_stream_frame(client, stream_, frame, static_cast<uint32_t>(size)));
        }
    }

    // An engine plays the samples at the head of the avatar with the speaker's id, and drops the decoder when that avatar goes.
    void listen(ps_client client) {
        for (ps_stream_frame frame; check(ps_next_stream_frame(client, &frame));) {
            if (frame.stream != stream_) continue;

            // Without data, the decoder conceals the gap. That also serves if another player has sent what is no Opus.
            Speaker &speaker = speaker_of(frame.speaker);
            Samples samples;
            const auto size = static_cast<opus_int32>(frame.size);
            if (size == 0 || opus_decode(speaker.decoder.get(), frame.bytes, size, samples.data(), frame_samples, 0) != frame_samples)
                check_opus(opus_decode(speaker.decoder.get(), nullptr, 0, samples.data(), frame_samples, 0));
            else
                frames_heard_++;
            speaker.output.write(reinterpret_cast<const char *>(samples.data()), sizeof samples);
        }
    }

    int frames_heard() const { return frames_heard_; }

private:
    static constexpr int sample_rate = 48000, frame_samples = 960;
    static constexpr double frame_seconds = 0.02;
    using Samples = std::array<opus_int16, frame_samples>;

    struct Speaker {
        std::unique_ptr<OpusDecoder, decltype(&opus_decoder_destroy)> decoder{nullptr, opus_decoder_destroy};
        std::ofstream output;
    };

    static int check_opus(int result) {
        if (result < 0) throw std::runtime_error(std::string("Opus: ") + opus_strerror(result));
        return result;
    }

    Speaker &speaker_of(uint64_t id) {
        Speaker &speaker = speakers_[id];
        if (speaker.decoder) return speaker;

        int error;
        speaker.decoder.reset(opus_decoder_create(sample_rate, 1, &error));
        check_opus(error);
        const std::string path = heard_prefix_ + std::to_string(id) + ".raw";
        if (!heard_prefix_.empty()) speaker.output.open(path, std::ios::binary);
        if (!speaker.output) throw std::runtime_error(path + " cannot be written.");
        return speaker;
    }

    int32_t stream_;
    std::string heard_prefix_;
    std::ifstream microphone_;
    std::unique_ptr<OpusEncoder, decltype(&opus_encoder_destroy)> encoder_{nullptr, opus_encoder_destroy};
    std::map<uint64_t, Speaker> speakers_;
    double recorded_until_ = 0;
    int frames_heard_ = 0;
};
