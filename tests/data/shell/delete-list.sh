printf '/r/old-app-1\n\n/r/new\n\n/r/old-app-2\n' | grep old-app | xargs -I{} echo del {}
