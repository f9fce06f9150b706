// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Runs a fuzz target where there is no fuzzer: the seeds, then so many inputs that chance makes of
// them, the same ones for the same number SEED. It learns nothing from what the code does with an
// input; `./dev fuzz` does.

#include <QByteArray>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QFileInfo>
#include <QList>
#include <QRandomGenerator>

#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <unistd.h>

namespace {

using FuzzTarget = int (*)(const std::uint8_t *data, std::size_t size);

constexpr qsizetype kLongest = 1 << 14;
QByteArray finding; ///< where the last input goes
QByteArray current;

/// Only calls that a signal handler may make.
void keepInput(int signal)
{
    const int file = open(finding.constData(), O_WRONLY | O_CREAT | O_TRUNC, 0644);
    if (file >= 0) {
        (void)!write(file, current.constData(), std::size_t(current.size()));
        close(file);
    }
    (void)!write(STDERR_FILENO, "the input lies in ", 18);
    (void)!write(STDERR_FILENO, finding.constData(), std::size_t(finding.size()));
    (void)!write(STDERR_FILENO, "\n", 1);
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

qint64 slowest = 0; ///< milliseconds

void run(FuzzTarget target, const QByteArray &input)
{
    current = input;
    QElapsedTimer time;
    time.start();
    target(
        reinterpret_cast<const std::uint8_t *>(current.constData()), std::size_t(current.size()));
    if (time.elapsed() > slowest) {
        slowest = time.elapsed();
        if (qEnvironmentVariableIsSet("CASTELLO_KEEP_SLOWEST")) {
            QFile file(QString::fromLocal8Bit(finding));
            if (file.open(QIODevice::WriteOnly)) {
                file.write(input);
            }
        }
    }
}

void addSeeds(const QString &path, QList<QByteArray> &seeds)
{
    if (QFileInfo(path).isDir()) {
        for (const QString &name : QDir(path).entryList(QDir::Files)) {
            addSeeds(path + u'/' + name, seeds);
        }
        return;
    }
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        std::fprintf(stderr, "%s cannot be read\n", qPrintable(path));
        std::exit(2);
    }
    seeds.append(file.readAll());
}

/// One small change: of a byte, of a piece, or a piece of another input.
void change(QByteArray &input, const QList<QByteArray> &seeds, QRandomGenerator &random)
{
    static const QByteArray awkward("\0\n\r\t :-#{}[],&*!|>'\"%@`\\0\xff\xc3\x28", 29);
    const auto place = [&random](const QByteArray &text) {
        return qsizetype(random.bounded(quint32(text.size()) + 1));
    };
    const qsizetype start = place(input);
    const qsizetype length = qsizetype(random.bounded(1, 17));
    switch (random.bounded(6)) {
    case 0:
        input.insert(start, awkward.at(random.bounded(int(awkward.size()))));
        break;
    case 1:
        if (start < input.size()) {
            input[start] = char(random.bounded(256));
        }
        break;
    case 2:
        input.remove(start, length);
        break;
    case 3:
        input.insert(start, input.mid(place(input), length * 4));
        break;
    case 4:
        input.insert(start, QByteArray::number(qint64(random.generate64())));
        break;
    default: {
        const QByteArray &other = seeds.at(random.bounded(int(seeds.size())));
        input.insert(start, other.mid(place(other), length * 8));
    }
    }
    input.truncate(kLongest);
}

int fuzz(FuzzTarget target, int argc, char **argv)
{
    if (argc < 3) {
        std::fprintf(stderr, "usage: %s INPUTS SEED [FILE|FOLDER…]\n", argv[0]);
        return 2;
    }
    finding = QFileInfo(QString::fromLocal8Bit(argv[0])).fileName().toLocal8Bit() + ".finding";
    const qint64 wanted = std::atoll(argv[1]);
    QRandomGenerator random(quint32(std::atoll(argv[2])));
    QList<QByteArray> seeds {QByteArray()};
    for (int i = 3; i < argc; ++i) {
        addSeeds(QString::fromLocal8Bit(argv[i]), seeds);
    }
    for (const int signal : {SIGABRT, SIGSEGV, SIGFPE, SIGILL}) {
        std::signal(signal, keepInput);
    }
#ifdef SIGBUS
    std::signal(SIGBUS, keepInput);
#endif
    QElapsedTimer time;
    time.start();
    qint64 inputs = 0;
    for (const QByteArray &seed : std::as_const(seeds)) {
        run(target, seed);
        ++inputs;
    }
    while (inputs < wanted) {
        QByteArray input = seeds.at(random.bounded(int(seeds.size())));
        for (int changes = random.bounded(1, 9); changes > 0; --changes) {
            change(input, seeds, random);
        }
        run(target, input);
        ++inputs;
    }
    std::printf("%lld inputs in %lld ms, the slowest took %lld ms\n",
        static_cast<long long>(inputs),
        static_cast<long long>(time.elapsed()),
        static_cast<long long>(slowest));
    return 0;
}

} // namespace

// CMake renames each LLVMFuzzerTestOneInput to NAME_input, so that one program holds all targets.
#define CASTELLO_TEST_CLASS(name)                                                                  \
    extern "C" int name##_input(const std::uint8_t *data, std::size_t size);                       \
    namespace name {                                                                               \
    int main(int argc, char **argv)                                                                \
    {                                                                                              \
        return fuzz(name##_input, argc, argv);                                                     \
    }                                                                                              \
    }
#include "testclasses.inc"
#undef CASTELLO_TEST_CLASS
