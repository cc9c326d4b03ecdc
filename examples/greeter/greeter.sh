#!/bin/sh
# A trial starts the operator several times, so the JVM is tuned to start fast.
built=$(dirname "$0")/../bin/greeter
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m -cp "$built/classes:$built/dependency/*" Greeter
