<?xml version="1.0" encoding="utf-8"?>
<!-- Puts the libraries into an Android package, in the Unreal Plugin Language. $S(PluginDir) is the folder of this file. -->
<root xmlns:android="http://schemas.android.com/apk/res/android">
  <androidManifestUpdates>
    <addPermission android:name="android.permission.INTERNET" />
  </androidManifestUpdates>

  <resourceCopies>
    <copyFile src="$S(PluginDir)/../../ThirdParty/lib/linux-bionic-arm64/libsodium.so"
              dst="$S(BuildDir)/libs/arm64-v8a/libsodium.so" />
    <copyFile src="$S(PluginDir)/../../ThirdParty/lib/linux-bionic-arm64/libplanetary.so"
              dst="$S(BuildDir)/libs/arm64-v8a/libplanetary.so" />
  </resourceCopies>

  <soLoadLibrary>
    <loadLibrary name="sodium" failmsg="Cannot load libsodium.so." />
    <loadLibrary name="planetary" failmsg="Cannot load libplanetary.so." />
  </soLoadLibrary>
</root>
